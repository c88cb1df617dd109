import { buildFilterPattern, type SearchQuery } from '../../log/cloudwatchSearch/searchQuery';
import type { Search } from '../../log/search/search';
import { allTimes } from '../../log/search/searchTimes';

/** What CloudWatch is asked about the times that a tab has not read. */
export function buildUnreadQuery(search: Search): SearchQuery {
  return { where: { ...search, time: allTimes }, mayMissEvents: true };
}

/** Without a filter pattern, CloudWatch returns every event. */
export function hasFilterPattern(search: Search): boolean {
  return buildFilterPattern(buildUnreadQuery(search)) !== '';
}
