import { auditCommand } from './audit/auditCommand';
import { reviewCommand } from './audit/reviewCommand';
import { checkCommand } from './check/checkCommand';
import { clustersCommand } from './cloudwatch/clustersCommand';
import { fetchCommand } from './cloudwatch/fetchCommand';
import { queryCommand } from './cloudwatch/queryCommand';
import { searchCommand } from './cloudwatch/searchCommand';
import { streamsCommand } from './cloudwatch/streamsCommand';
import { tailCommand } from './cloudwatch/tailCommand';
import type { CliCommand } from './command';
import { decodeCommand } from './decode/decodeCommand';
import { createCompletionCommand } from './completion/completionCommand';
import { explainCommand } from './explain/explainCommand';
import { mcpCommand } from './mcp/mcpCommand';
import { lifeCommand } from './record/lifeCommand';
import { stateCommand } from './record/stateCommand';
import { summaryCommand } from './summary/summaryCommand';
import { countCommand } from './count/countCommand';
import { checkpointCommand } from './verify/checkpointCommand';
import { verifyCommand } from './verify/verifyCommand';

/** All commands, in help order. Help and shell completion are generated from this table. */
export const cliCommands: readonly CliCommand[] = [
  auditCommand,
  reviewCommand,
  lifeCommand,
  stateCommand,
  explainCommand,
  decodeCommand,
  summaryCommand,
  countCommand,
  checkCommand,
  checkpointCommand,
  verifyCommand,
  clustersCommand,
  streamsCommand,
  fetchCommand,
  tailCommand,
  searchCommand,
  queryCommand,
  mcpCommand,
  createCompletionCommand(() => cliCommands),
];
