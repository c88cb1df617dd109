import { findingsView } from './findings/findingsView';
import type { ModuleViewId } from './messages';
import type { PageViewModule } from './pageView';

/** The views beside Events. Only those listed here have a tab. */
export const pageViews: Readonly<Partial<Record<ModuleViewId, PageViewModule>>> = {
  findings: findingsView,
};
