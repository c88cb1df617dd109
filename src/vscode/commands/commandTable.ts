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
import { verifyChosenLogs } from './record/verify';
import { diagnoseMissingLogs } from './cluster/checkLogs';
import * as copyEvent from './export/copyEvent';
import { showLog } from './errorReporting';
import { fetchGap, openNewerEvents, openOlderEvents, openStream, reloadStream } from './streams';
import * as tree from './tree';
import * as explorer from './views/explore';
import { downloadStream } from './export/downloadStream';
import { exportEvents } from './export/exportEvents';
import { exportResult } from './export/exportResult';
import { exportEvidence } from './export/exportEvidence';
import { saveAs } from './export/saveAs';
import { writeAuditReport } from './export/writeAuditReport';
import * as filterByCursor from './views/filterByCursor';
import { goToRawEvent } from './goTo/goToRawEvent';
import { restoreHealth, showHealth } from './cluster/showHealth';
import type { CommandFactory } from './context';
import * as foldAndHide from './views/foldAndHide';
import * as assistants from './shareWithAssistants';
import { openAsText } from './views/openAsText';
import { openLink } from './views/openLink';
import { rowMenuCommands } from './views/rowMenu';
import type { HandlerId } from '../platform/commandIds';

/** The handler of every command. A missing or misspelt id does not compile. */
export const commandHandlers: Readonly<Record<HandlerId, CommandFactory>> = {
  ...rowMenuCommands,
  'cloudhsm.addConnection': connections.addConnection,
  'cloudhsm.addException': addException,
  'cloudhsm.addFavourite': tree.addFavourite,
  'cloudhsm.addListing': addListing,
  'cloudhsm.changeRegion': connections.changeRegion,
  'cloudhsm.checkLogs': diagnoseMissingLogs,
  'cloudhsm.checkWholeLog': foldAndHide.checkWholeLog,
  'cloudhsm.chooseQueryRange': queries.chooseQueryRange,
  'cloudhsm.clearNameFilter': tree.clearNameFilter,
  'cloudhsm.clearTail': explorer.clearTail,
  'cloudhsm.compareTwoTimes': clusterAt.compareTwoTimes,
  'cloudhsm.copyArn': tree.copyArn,
  'cloudhsm.copyEventAsJson': copyEvent.copyEventAsJson,
  'cloudhsm.copyEventAsLine': copyEvent.copyEventAsLine,
  'cloudhsm.copyEventAsMarkdown': copyEvent.copyEventAsMarkdown,
  'cloudhsm.copyName': tree.copyName,
  'cloudhsm.copyShapes': copyShapes,
  'cloudhsm.downloadStream': downloadStream,
  'cloudhsm.editConnections': connections.editConnections,
  'cloudhsm.estimateQuery': queries.estimateQuery,
  'cloudhsm.explore': explorer.explore,
  'cloudhsm.exploreCluster': explorer.explore,
  'cloudhsm.exploreFiles': explorer.explore,
  'cloudhsm.exportEvents': exportEvents,
  'cloudhsm.exportEvidence': exportEvidence,
  'cloudhsm.exportResult': exportResult,
  'cloudhsm.fetchGap': fetchGap,
  'cloudhsm.filterByKey': filterByCursor.filterByKey,
  'cloudhsm.filterBySession': filterByCursor.filterBySession,
  'cloudhsm.filterByUser': filterByCursor.filterByUser,
  'cloudhsm.filterEvents': explorer.searchEvents,
  'cloudhsm.filterNames': tree.filterNames,
  'cloudhsm.findClusters': connections.findClusters,
  'cloudhsm.foldSuccessfulEvents': foldAndHide.foldSuccessfulEvents,
  'cloudhsm.goToNextFailure': goToEvent.goToNextFailure,
  'cloudhsm.goToNextOfKey': goToEvent.goToNextOfKey,
  'cloudhsm.goToNextOfSession': goToEvent.goToNextOfSession,
  'cloudhsm.goToNextOfUser': goToEvent.goToNextOfUser,
  'cloudhsm.goToPreviousFailure': goToEvent.goToPreviousFailure,
  'cloudhsm.goToPreviousOfKey': goToEvent.goToPreviousOfKey,
  'cloudhsm.goToPreviousOfSession': goToEvent.goToPreviousOfSession,
  'cloudhsm.goToPreviousOfUser': goToEvent.goToPreviousOfUser,
  'cloudhsm.goToRawEvent': goToRawEvent,
  'cloudhsm.goToSequence': goToEvent.goToSequence,
  'cloudhsm.goToStoredEvent': goToRawEvent,
  'cloudhsm.goToTime': goToEvent.goToTime,
  'cloudhsm.hideProblems': foldAndHide.hideProblems,
  'cloudhsm.loadMore': tree.loadMore,
  'cloudhsm.mergeLogs': explorer.mergeLogs,
  'cloudhsm.mergeOpenLogs': explorer.mergeOpenLogs,
  'cloudhsm.openAsText': openAsText,
  'cloudhsm.openDecoded': explorer.exploreActive,
  'cloudhsm.openInConsole': tree.openInConsole,
  'cloudhsm.openLargeLog': explorer.exploreActive,
  'cloudhsm.openManual': openManual,
  'cloudhsm.openNewerEvents': explorer.orInExplorer({ kind: 'reload' }, openNewerEvents),
  'cloudhsm.openOlderEvents': explorer.orInExplorer({ kind: 'readMore' }, openOlderEvents),
  'cloudhsm.openStream': openStream,
  'cloudhsm.openStreamDecoded': explorer.openStreamDecoded,
  'cloudhsm.openTailed': explorer.openTailed,
  'cloudhsm.openTimeRange': explorer.openTimeRange,
  'cloudhsm.openTrail': cloudTrail.openTrail,
  'cloudhsm.openTrailFile': cloudTrail.openTrailFile,
  'cloudhsm.openTrailStream': cloudTrail.openTrailStream,
  'cloudhsm.pauseTail': explorer.pauseTail,
  'cloudhsm.queryInsights': queries.queryInsights,
  'cloudhsm.refresh': tree.refresh,
  'cloudhsm.refreshRow': tree.refreshRow,
  'cloudhsm.reloadStream': explorer.orInExplorer({ kind: 'reload' }, reloadStream),
  'cloudhsm.removeConnection': connections.removeConnection,
  'cloudhsm.removeFavourite': tree.removeFavourite,
  'cloudhsm.resumeTail': explorer.resumeTail,
  'cloudhsm.retry': tree.retry,
  'cloudhsm.runQuery': queries.runQuery,
  'cloudhsm.searchAgain': explorer.searchAgain,
  'cloudhsm.searchEvents': explorer.searchEvents,
  'cloudhsm.shareWithAssistants': assistants.shareWithAssistants,
  'cloudhsm.showClusterAt': clusterAt.showClusterAt,
  'cloudhsm.showFindings': explorer.showView('findings'),
  'cloudhsm.showHealth': showHealth,
  'cloudhsm.showHiddenProblems': foldAndHide.showHiddenProblems,
  'cloudhsm.showKeys': explorer.showView('keys'),
  'cloudhsm.showLog': showLog,
  'cloudhsm.showSample': connections.showSample,
  'cloudhsm.showUsers': explorer.showView('users'),
  'cloudhsm.signIn': connections.signIn,
  'cloudhsm.stopSharing': assistants.stopSharing,
  'cloudhsm.stopTail': explorer.stopTail,
  'cloudhsm.tail': explorer.showLiveEvents,
  'cloudhsm.unfoldSuccessfulEvents': foldAndHide.unfoldSuccessfulEvents,
  'cloudhsm.verify': verifyChosenLogs,
  'cloudhsm.writeAlarms': alarms.writeAlarms,
  'cloudhsm.writeAuditReport': writeAuditReport,
  'cloudhsm.writeSearchAlarm': alarms.writeSearchAlarm,
  offerExplorer: explorer.offerExplorer,
  openLink,
  restoreHealth,
  saveAs,
};
