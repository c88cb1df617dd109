import { Wish } from '../explorer/readableLogs';
import { writeSearchAlarm } from './cluster/writeSearchAlarm';
import { addConnection } from './connections/addConnection';
import {
  goToNextFailure,
  goToNextOfKey,
  goToNextOfSession,
  goToNextOfUser,
  goToPreviousFailure,
  goToPreviousOfKey,
  goToPreviousOfSession,
  goToPreviousOfUser,
} from './goTo/goToNeighbour';
import { addException } from './record/addException';
import { compareTwoTimes, showClusterAt } from './record/showClusterAt';
import { addFavourite, removeFavourite } from './tree/favourites';
import { clearNameFilter, filterNames } from './tree/filterNames';
import { checkLogs } from './cluster/checkLogs';
import { chooseQueryRange } from './queries/chooseQueryRange';
import { copyArn } from './tree/copyArn';
import { copyName } from './tree/copyName';
import { copyEventAsJson, copyEventAsLine, copyEventAsMarkdown } from './export/copyEvent';
import { editConnections } from './connections/editConnections';
import { foldSuccessfulEvents, unfoldSuccessfulEvents } from './views/foldSuccessfulEvents';
import { estimateQuery } from './queries/estimateQuery';
import {
  explore,
  clearTail,
  openTailed,
  pauseTail,
  resumeTail,
  stopTail,
  tail,
  searchEvents,
  mergeOpenLogs,
  exploreActive,
  orInExplorer,
  openTimeRange,
  searchAgain,
  mergeLogs,
} from './views/explore';
import { exportEvents } from './export/exportEvents';
import { exportResult } from './export/exportResult';
import { exportEvidence } from './export/exportEvidence';
import { writeAuditReport } from './export/writeAuditReport';
import { fetchGap } from './streams/fetchGap';
import { filterByKey, filterBySession, filterByUser } from './views/filterByCursor';
import { goToRawEvent } from './goTo/goToRawEvent';
import { goToSequence } from './goTo/goToSequence';
import { goToTime } from './goTo/goToTime';
import { hideProblems, showHiddenProblems } from './views/hideProblems';
import { offerWaysOut } from './streams/largeFile';
import { loadMore } from './tree/loadMore';
import { openInConsole } from './tree/openInConsole';
import { openNewerEvents } from './streams/openNewerEvents';
import { openOlderEvents } from './streams/openOlderEvents';
import { openStream } from './streams/openStream';
import { openTrail } from './cluster/openTrail';
import { openTrailFile } from './cluster/openTrailFile';
import { openTrailStream } from './cluster/openTrailStream';
import { queryInsights } from './queries/queryInsights';
import { refresh } from './tree/refresh';
import { reloadStream } from './streams/reloadStream';
import { removeConnection } from './connections/removeConnection';
import { runQuery } from './queries/runQuery';
import { showHealth } from './cluster/showHealth';
import { showLog } from './showLog';
import { showSample } from './connections/showSample';
import { signIn } from './connections/signIn';
import { writeAlarms } from './cluster/writeAlarms';
import type { CommandFactory } from './context';
import { openAsText } from './views/openAsText';

/** The commands by their id in package.json, without `cloudhsm.`. */
export const commands: Readonly<Record<string, CommandFactory>> = {
  addConnection,
  addException,
  clearTail,
  openTailed,
  pauseTail,
  resumeTail,
  stopTail,
  tail,
  addFavourite,
  removeFavourite,
  clearNameFilter,
  filterNames,
  checkLogs,
  chooseQueryRange,
  compareTwoTimes,
  copyArn,
  openInConsole,
  copyEventAsJson,
  copyEventAsLine,
  copyEventAsMarkdown,
  copyName,
  editConnections,
  estimateQuery,
  explore,
  exportEvents,
  exportEvidence,
  exportResult,
  foldSuccessfulEvents,
  goToNextFailure,
  goToNextOfKey,
  goToNextOfSession,
  goToNextOfUser,
  goToPreviousFailure,
  goToPreviousOfKey,
  goToPreviousOfSession,
  goToPreviousOfUser,
  fetchGap,
  filterByKey,
  filterBySession,
  filterByUser,
  filterEvents: searchEvents,
  goToRawEvent,
  goToSequence,
  goToStoredEvent: goToRawEvent,
  goToTime,
  hideProblems,
  loadMore,
  mergeLogs,
  mergeOpenLogs,
  offerWaysOut,
  openAsText,
  openDecoded: exploreActive,
  openLargeLog: exploreActive,
  openNewerEvents: orInExplorer(Wish.reload, openNewerEvents),
  openOlderEvents: orInExplorer(Wish.more, openOlderEvents),
  openStream,
  openStreamDecoded: explore,
  openTrail,
  openTrailFile,
  openTrailStream,
  openTimeRange,
  queryInsights,
  refresh,
  reloadStream: orInExplorer(Wish.reload, reloadStream),
  removeConnection,
  retry: refresh,
  runQuery,
  searchAgain,
  searchEvents,
  showClusterAt,
  showHiddenProblems,
  showHealth,
  showLog,
  showSample,
  signIn,
  unfoldSuccessfulEvents,
  writeAlarms,
  writeAuditReport,
  writeSearchAlarm,
};
