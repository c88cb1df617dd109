import { takeReportPage, takeReportTop, takeTerminal } from './commandLineScenes';
import {
  showClusters,
  showFailureHover,
  showOpcodeHover,
  showQueryResult,
  showStreamMenu,
} from './editorScenes';
import {
  showDeletedKey,
  showEvents,
  showExplorer,
  showFindings,
  showStolenKey,
  showStream,
  showTheft,
  showTheftEvents,
} from './explorerScenes';
import { inWindow } from './windowScene';

/** Every picture, by its path in media/. Each function returns a cropped PNG. */
export const scenes: Readonly<Record<string, () => Promise<Buffer>>> = {
  'pictures/hover-dark.png': inWindow(showOpcodeHover, 940, 560),
  'pictures/tree-dark.png': inWindow(showStreamMenu, 1200, 700),
  'pictures/stream-dark.png': inWindow(showStream, 1140, 660),
  'pictures/explorer-dark.png': inWindow(showExplorer, 1280, 800),
  'pictures/explorer-key-dark.png': inWindow(showDeletedKey, 1140, 660),
  'pictures/findings-dark.png': inWindow(showTheft, 1280, 900),
  'pictures/query-dark.png': inWindow(showQueryResult, 1200, 700),
  'pictures/terminal-dark.png': takeTerminal,
  'pictures/tutorial-events.png': inWindow(showTheftEvents, 1100, 740),
  'pictures/tutorial-key.png': inWindow(showStolenKey, 1140, 620),
  'pictures/tutorial-report.png': takeReportPage,
  // The walkthrough has room for 700 pixels.
  'walkthrough/clusters-dark.png': inWindow(showClusters, 1200, 700),
  'walkthrough/clusters-light.png': inWindow(showClusters, 1200, 700, 'Light Modern'),
  'walkthrough/events-dark.png': inWindow(showEvents, 740, 600),
  'walkthrough/events-light.png': inWindow(showEvents, 740, 600, 'Light Modern'),
  'walkthrough/findings-dark.png': inWindow(showFindings, 740, 640),
  'walkthrough/findings-light.png': inWindow(showFindings, 740, 640, 'Light Modern'),
  'walkthrough/hover-dark.png': inWindow(showFailureHover, 700, 520),
  'walkthrough/hover-light.png': inWindow(showFailureHover, 700, 520, 'Light Modern'),
  'walkthrough/report.png': takeReportTop,
};
