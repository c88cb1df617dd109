import { ReadAction } from '../../answers/reading/readableLogs';
import * as alarms from './cluster/alarms';
import * as cloudTrail from './cluster/cloudTrail';
import * as connections from './connections';
import * as goToEvent from './goTo/goToEvent';
import { openManual } from './openManual';
import * as queries from './queries';
import { addException } from './record/addException';
import { addListing } from './record/addListing';
import { copyShapes } from './record/copyShapes';
import * as clusterAt from './record/showClusterAt';
import { verify } from './record/verify';
import { checkLogs } from './cluster/checkLogs';
import * as copyEvent from './export/copyEvent';
import { showLog } from './errorReporting';
import { fetchGap, openNewerEvents, openOlderEvents, openStream, reloadStream } from './streams';
import * as tree from './tree';
import {
  explore,
  clearTail,
  openStreamDecoded,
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
  offerExplorer,
  showView,
} from './views/explore';
import { exportEvents } from './export/exportEvents';
import { exportResult } from './export/exportResult';
import { exportEvidence } from './export/exportEvidence';
import { saveAs } from './export/saveAs';
import { writeAuditReport } from './export/writeAuditReport';
import * as filterByCursor from './views/filterByCursor';
import { goToRawEvent } from './goTo/goToRawEvent';
import { showHealth } from './cluster/showHealth';
import type { CommandFactory } from './context';
import * as foldAndHide from './views/foldAndHide';
import * as assistants from './shareWithAssistants';
import { openAsText } from './views/openAsText';
import { openLink } from './views/openLink';
import { rowMenuCommands } from './views/rowMenu';

/**
 * The commands by their id in package.json, without `cloudhsm.`. A module that is listed whole exports
 * only commands, named by their ids.
 */
export const commands: Readonly<Record<string, CommandFactory>> = {
  ...alarms,
  ...assistants,
  ...cloudTrail,
  ...clusterAt,
  ...connections,
  ...copyEvent,
  ...filterByCursor,
  ...foldAndHide,
  ...goToEvent,
  ...queries,
  ...rowMenuCommands,
  ...tree,
  addException,
  addListing,
  clearTail,
  openTailed,
  pauseTail,
  resumeTail,
  stopTail,
  tail,
  checkLogs,
  copyShapes,
  explore,
  exportEvents,
  exportEvidence,
  exportResult,
  fetchGap,
  filterEvents: searchEvents,
  goToRawEvent,
  goToStoredEvent: goToRawEvent,
  mergeLogs,
  mergeOpenLogs,
  offerExplorer,
  openAsText,
  openDecoded: exploreActive,
  openLargeLog: exploreActive,
  openLink,
  openManual,
  openNewerEvents: orInExplorer(ReadAction.reload, openNewerEvents),
  openOlderEvents: orInExplorer(ReadAction.more, openOlderEvents),
  openStream,
  openStreamDecoded,
  openTimeRange,
  reloadStream: orInExplorer(ReadAction.reload, reloadStream),
  retry: tree.refreshRow,
  saveAs,
  searchAgain,
  searchEvents,
  showFindings: showView('findings'),
  showUsers: showView('users'),
  showKeys: showView('keys'),
  showHealth,
  showLog,
  verify,
  writeAuditReport,
};
