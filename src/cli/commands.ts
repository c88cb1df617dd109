import { audit } from './audit/auditCommand';
import { review } from './audit/reviewCommand';
import { check } from './check/checkCommand';
import { clusters } from './cloudwatch/clustersCommand';
import { fetch } from './cloudwatch/fetchCommand';
import { query } from './cloudwatch/queryCommand';
import { search } from './cloudwatch/searchCommand';
import { streams } from './cloudwatch/streamsCommand';
import { tail } from './cloudwatch/tailCommand';
import type { Command } from './command';
import { decode } from './decode/decodeCommand';
import { completion } from './completion/completionCommand';
import { explain } from './explainCommand';
import { mcp } from './mcp/mcpCommand';
import { life } from './record/lifeCommand';
import { state } from './record/stateCommand';
import { summary } from './summary/summaryCommand';
import { count } from './count/countCommand';
import { checkpoint } from './verify/checkpointCommand';
import { verify } from './verify/verifyCommand';

/** All commands, in help order. Help and shell completion are generated from this table. */
export const commands: readonly Command[] = [
  audit,
  review,
  life,
  state,
  explain,
  decode,
  summary,
  count,
  check,
  checkpoint,
  verify,
  clusters,
  streams,
  fetch,
  tail,
  search,
  query,
  mcp,
  completion(() => commands),
];
