import { findingsView } from './findings/findingsView';
import { inventoryView } from './inventory/inventoryView';
import type { ModuleViewId } from './messages';
import type { PageViewModule } from './pageView';

/** The views beside Events. Only those listed here have a tab. */
export const pageViews: Readonly<Partial<Record<ModuleViewId, PageViewModule>>> = {
  findings: findingsView,
  users: inventoryView('users'),
  keys: inventoryView('keys'),
};
