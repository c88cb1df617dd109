/** What the members of a JSON record mean. */
import { parseJsonTree, type JsonNode } from '../../containers/json/jsonTree';
import { findSecretValues } from '../../containers/json/recordSecrets';
import { maskSecrets } from '../../text/secrets';
import { findClientMessage } from '../reference/messages';
import { hsmInSentence, isErrorLevel, isErrorText } from './errorForms';
import { looksLikeClientLog } from './looksLikeClientLog';
import { normaliseLevel } from './shownLevel';

/** The names that members of each role have, in upper or lower case. `a.b` also matches a member `b` within `a`. */
const memberPaths = {
  time: '@timestamp timestamp time ts @t asctime date datetime timeMillis epochSecond __REALTIME_TIMESTAMP',
  level:
    'level levelname level_name levelStr lvl logLevel severity severityText severity_text log.level @l @level',
  /** Best first: the replicas of a pod have the same container name. */
  source:
    '@logStream logStream logStreamName container_id containerId docker_id dockerId pod pod_name podName container container_name containerName hostname _hostname',
  /** A whole line of the log. */
  line: 'log message @message',
  /** Marks a record of rsyslog, whose `msg` is a whole line. */
  raw: 'rawmsg',
  /** The part of the application that wrote the record. The letters “hsm” count anywhere in it. */
  logger:
    'logger logger_name loggerName log.logger name category channel target sourceContext module @module component caller class function func',
  /** The service, its host, and where a shipper found the record. Neither these nor their members say what failed. */
  origin:
    'service service.name service_name serviceName app application appName processName function_name function_arn host host.name machineName ' +
    'namespace ddtags kubernetes resource agent tags log.file log.file.path logGroup logGroupName logName _index ecs_cluster ecs_task_arn ecs_task_definition',
  /** A logger's message, whose facts are often in other members. */
  message: 'msg event @m @mt renderedMessage messageTemplate',
  /** Where Splunk, Loki and others keep a line. In a record with a message, these may hold a request instead. */
  body: 'full_message short_message localizedMessage textPayload _raw body body.stringValue text line',
  /** The `message` inside one of these is that error, and its `cause` is an error too. */
  error:
    'error err errorMessage error_message errorMsg error_msg error.message exception exception.message exc thrown throwable reason',
  /** These count only if they name the HSM or a known error. */
  trace: 'stack stack_trace stacktrace error.stack_trace exception.stacktrace exc_info @x',
  /** Its members count as the record's own. */
  wrapper: '_source attributes fields result jsonPayload log_processed',
  /** Its arrays are a search engine's copies of the line. */
  copies: 'highlight',
  /** The journal's command line, which may have a password. */
  ignored: '_cmdline',
} as const;

type MemberRole = keyof typeof memberPaths;

const roles = new Map(
  Object.entries(memberPaths).flatMap(([role, paths]) =>
    paths.split(' ').map((path) => [path.toLowerCase(), role as MemberRole] as const),
  ),
);
export const timeNames = memberPaths.time.replaceAll(' ', '|');
export const levelNames = memberPaths.level.replaceAll(' ', '|').replaceAll('.', '\\.');
const sources = memberPaths.source.toLowerCase().split(' ');

/** A string, number or constant at any depth of a record. */
export interface RecordMember {
  readonly name: string;
  role: MemberRole | undefined;
  /** With its escapes. */
  readonly value: string;
  readonly start: number;
  readonly isString: boolean;
  /** Whether it is in an array. */
  readonly isListed: boolean;
  /** Slow, so ask it only of a member that would be shown. */
  readonly isSecret: () => boolean;
  /** 0 for the record's own members. */
  readonly depth: number;
  /** Whether it has the role of a message, but is the body of a request or a response, or is in one. */
  isInRequest?: true;
  /** Caches `isClientText()`, which is slow. */
  isClientText?: boolean;
}

export interface JsonRecord {
  readonly text: string;
  readonly members: RecordMember[];
  /** The elements of its arrays, and the objects that it stores under ids. */
  readonly nested: JsonRecord[];
}

/** An id ends in a digit, has two in a row or is hexadecimal. */
const id = /\d$|\d\d|^[\da-f-]{8,64}$/;
/** Loki lists a time in nanoseconds and a line. */
export const lokiEntry = String.raw`\[\s*"\d{19}",\s*"`;
const lokiStart = new RegExp(`^${lokiEntry}`);
/** Logs Insights and OpenTelemetry write the members of a record as an array of such objects. */
export const namedValue = String.raw`\{\s*"(?:field|key)"\s*:\s*"([^"]{0,256})"\s*,\s*"value"`;
const namedStart = new RegExp(`^${namedValue}`);
/** A line of text can begin with a quoted string too, as in `"GET /" failed`. */
export const quotedText = String.raw`"[^"\\\n]*"\]? +[^\s:,\]}]`;
export const timeValue = String.raw`\d{10,19}(?:\.\d{1,9})?(?![\d-])|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[^"]{0,20}`;
const timeStart = new RegExp(`^(?:${timeValue})`);
/** A word, one of pino's numbers, or syslog's number for notice, info or debug. */
const levelValue = /^(?!default)(?:[a-z]{1,12}|[1-6]0|[5-7])$/i;

/** In lower case: `url`, `request_uri`, `httpmethod`, `statuscode`. */
const requestPart =
  /^(?:(?:original|raw|req|request|res|response|http)[._]?)?(?:ur[il]|path|method|headers|status(?:_?code)?)$/;
/** pino's serializers keep the URL, method and status in an object of such a name. */
const requestName = /^(?:req|request|res|response)$/i;
/** The names in `findMeaningsBeside`. */
const dependentName = /^(?:body|data|startTime|errorType)$/i;
const openTelemetryLevel = /^severity_?(?:text|number)$/;

/** Parses a record, a document of records, or any part of either. */
export function parseJsonRecord(json: string): JsonRecord {
  const textOf = ({ start, end }: JsonNode): string => json.slice(start, end);
  const tree = parseJsonTree(json);
  let secrets: ReadonlySet<JsonNode> | undefined;

  function read(node: JsonNode): JsonRecord {
    const record: JsonRecord = { text: textOf(node), members: [], nested: [] };
    const line = node.kind === 'array' && lokiStart.test(record.text) && node.children[1];
    if (line) add(record, line, 'line', 'body', 0, true);
    else add(record, node, '', node.kind === 'string' ? undefined : 'wrapper', 0, true);
    if (record.members.some(({ role }) => role === 'raw'))
      for (const one of record.members) if (one.role === 'message') one.role = 'line';
    const isOnlyBrackets = record.members.length === 0 && record.nested.length === 1;
    return isOnlyBrackets ? (record.nested[0] ?? record) : record;
  }

  function add(
    record: JsonRecord,
    node: JsonNode,
    name: string,
    role: MemberRole | undefined,
    depth: number,
    isListed = false,
  ): void {
    const { kind, start, children } = node;
    if (role === 'ignored') return;
    const isString =
      kind === 'string' || (kind === 'literal' && isUnquotedLine(json, start, node.end));
    if (isString || kind === 'literal') {
      const value = textOf(node);
      const isSecret = () => (secrets ??= new Set(findSecretValues(json, tree))).has(node);
      record.members.push({ name, role, value, start, isString, isListed, isSecret, depth });
    }
    let meanings: MeaningsBeside | undefined;
    for (const child of children) {
      if (role === 'copies' && child.kind === 'array') continue;
      const isLeaf = child.children.length === 0;
      const own = child.name ?? namedStart.exec(textOf(child))?.[1];
      const isValue =
        child.kind === 'literal' || role === 'origin' || (isLeaf && children.length === 1);
      if (own === undefined && isValue) add(record, child, name, role, depth, true);
      else if (own === undefined || (!isLeaf && id.test(own))) record.nested.push(read(child));
      else {
        const value = child.name === undefined ? (child.children[1] ?? child) : child;
        const lowerCase = own.toLowerCase();
        const meaning = dependentName.test(own)
          ? (meanings ??= findMeaningsBeside(children)).get(lowerCase === 'body' ? lowerCase : own)
          : undefined;
        const isOwn = role === 'wrapper' || role === 'line' || own === 'stringValue';
        const ownDepth = isOwn ? depth : depth + 1;
        if (role === 'error' && /^message$/i.test(own)) add(record, value, name, role, depth);
        else if (meaning === 'request') addRequestBody(record, value, own, ownDepth);
        else if (meaning === 'arguments') addArguments(record, value, ownDepth);
        else add(record, value, own, meaning ?? findRole(lowerCase, name, role), ownDepth);
        // Where text is missing, the next field has run into this one.
        if (value !== child && child.children.length > 3)
          record.nested.push(read({ ...child, children: child.children.slice(2) }));
      }
    }
  }

  /** Nothing in it is a message, but it may still have an error. An element with a time is a record that was fetched. */
  function addRequestBody(record: JsonRecord, node: JsonNode, name: string, depth: number): void {
    const body: JsonRecord = { text: '', members: [], nested: [] };
    add(body, node, name, 'body', depth);
    const parts = body.nested.filter((one) => findRecordTime(one) === undefined);
    for (const one of listMembers({ ...body, nested: parts }))
      if (isMessageRole(one.role)) one.isInRequest = true;
    appendRecord(record, body);
  }

  /** log4js lists the arguments of a call, of which the first is the message. The others may say what failed. */
  function addArguments(record: JsonRecord, node: JsonNode, depth: number): void {
    const [first, ...others] = node.children;
    if (node.kind !== 'array' || first?.kind !== 'string') {
      add(record, node, 'data', undefined, depth);
      return;
    }
    add(record, first, 'data', 'message', depth);
    const rest: JsonRecord = { text: '', members: [], nested: [] };
    for (const one of others) add(rest, one, 'data', undefined, depth + 1, true);
    for (const one of listMembers(rest))
      if (mayBeReason(one)) one.role = isErrorText(one.value) ? 'error' : 'message';
    appendRecord(record, rest);
  }

  return read(tree);
}

/** Whether it is a sentence about the HSM that its name alone would keep from being shown. */
function mayBeReason({ role, value, isString, isSecret }: RecordMember): boolean {
  if (!isString || !hsmInSentence.test(value) || isSecret()) return false;
  return role === undefined || (role === 'body' && isErrorText(value));
}

function appendRecord(record: JsonRecord, { members, nested }: JsonRecord): void {
  for (const one of members) record.members.push(one);
  for (const one of nested) record.nested.push(one);
}

/** The meanings of the members of one object whose names often mean something else, and count only beside another. */
type MeaningsBeside = ReadonlyMap<string, MemberRole | 'request' | 'arguments'>;

function findMeaningsBeside(members: readonly JsonNode[]): MeaningsBeside {
  const meanings = new Map<string, MemberRole | 'request' | 'arguments'>();
  if (members.some(({ name }) => name === 'categoryName'))
    meanings.set('startTime', 'time').set('data', 'arguments');
  // If a Python exception has no text, its type is all that Lambda reports.
  if (members.some(({ name, start, end }) => name === 'errorMessage' && start === end))
    meanings.set('errorType', 'error');
  if (isRequest(members)) meanings.set('body', 'request');
  return meanings;
}

/** Whether an object is a request or a response. The body of OpenTelemetry's record is its message. */
function isRequest(members: readonly JsonNode[]): boolean {
  const names = listNames(members);
  if (names.some((one) => openTelemetryLevel.test(one))) return false;
  const requests = members.filter(({ name = '' }) => requestName.test(name));
  return (
    names.some((one) => requestPart.test(one) || roles.get(one) === 'error') ||
    requests.some(({ children }) => listNames(children).some((one) => requestPart.test(one)))
  );
}

function listNames(members: readonly JsonNode[]): readonly string[] {
  return members.map((one) => one.name?.toLowerCase() ?? '');
}

/** The role of a member, given the name and role of the object that has it. */
function findRole(name: string, outer: string, outerRole?: MemberRole): MemberRole | undefined {
  const role = roles.get(name);
  if (outerRole === 'wrapper') return role;
  if (outerRole === 'error' && name === 'cause') return outerRole;
  const byPath = outerRole && roles.get(`${outer.toLowerCase()}.${name}`);
  // Only the record's own members of these names are its logger.
  const byName = /^(?:name|target|channel)$/.test(name) && outerRole !== 'line' ? undefined : role;
  return byName ?? byPath ?? (outerRole === 'origin' ? outerRole : undefined);
}

/** Whether words outside quotes are a line of the client. After a stray quote, they may begin with a password. */
export function isUnquotedLine(json: string, start: number, end: number): boolean {
  const text = json.slice(start, end);
  if (!text.includes(' ')) return false;
  if (!looksLikeClientLog(text) && findClientMessage(text) === undefined) return false;
  const withName = json.slice(Math.max(0, start - 256), end);
  return maskSecrets(withName) === withName;
}

/** Its own members, and those of the records within it. */
export function listMembers({ members, nested }: JsonRecord): readonly RecordMember[] {
  return nested.length === 0 ? members : members.concat(nested.flatMap(listMembers));
}

/** The first of the least nested members that are wanted. */
function findMember({ members }: JsonRecord, isWanted: (member: RecordMember) => boolean) {
  let best: RecordMember | undefined;
  for (const one of members) if (one.depth < (best?.depth ?? Infinity) && isWanted(one)) best = one;
  return best;
}

export function findRecordTime(record: JsonRecord): RecordMember | undefined {
  return findMember(record, ({ role, value }) => role === 'time' && timeStart.test(value));
}

/** Serilog's compact form, whose time is `@t`, leaves out the level Information. */
export function findRecordLevel(record: JsonRecord): string | undefined {
  const isLevel = ({ role, value }: RecordMember) => role === 'level' && levelValue.test(value);
  let level = findMember(record, isLevel);
  if (level !== undefined && isLooseLevel(level)) {
    const { depth } = level;
    const other = findMember(record, (one) => isLevel(one) && !isLooseLevel(one));
    if (other?.depth === depth || depth > (findMainMessage(record)?.depth ?? depth)) level = other;
  }
  if (level !== undefined && /^\d/.test(level.value)) level = findOtherName(record, level) ?? level;
  return level?.value ?? (record.members.some(({ name }) => name === '@t') ? 'info' : undefined);
}

/**
 * The name beside a level's number, if the two disagree. Python's number for a level is pino's for the level below. Where
 * they agree, the number stays, because it shows that the record's `name` is a service, as in Bunyan.
 */
function findOtherName({ members }: JsonRecord, number: RecordMember): RecordMember | undefined {
  const named = members.find(
    ({ name, depth }) => depth === number.depth && /^level_?name$/i.test(name),
  );
  const level = normaliseLevel(named?.value ?? '');
  return level === undefined || level === normaliseLevel(number.value) ? undefined : named;
}

/** Whether it may be a setting or a rating. That is the level only beside the message, and without another one there. */
function isLooseLevel({ name, value }: RecordMember): boolean {
  return /^logLevel$/i.test(name) || (/^severity$/i.test(name) && !isErrorLevel(value));
}

export function findRecordSource({ members }: JsonRecord): string | undefined {
  const rank = ({ name }: RecordMember): number => sources.indexOf(name.toLowerCase());
  return members
    .filter((one) => one.role === 'source' && one.isString && /^[!-[\]-~]{1,256}$/.test(one.value))
    .sort((one, other) => rank(one) - rank(other))[0]?.value;
}

export function isMessage({ role, isString, depth, isInRequest }: RecordMember): boolean {
  return isString && depth === 0 && isMessageRole(role) && isInRequest !== true;
}

function isMessageRole(role: MemberRole | undefined): boolean {
  return role === 'line' || role === 'message' || role === 'body';
}

/** Its own message, which may be empty, or else one that a wrapper of an unknown name holds. */
export function findMainMessage({ members }: JsonRecord): RecordMember | undefined {
  const own = members.filter(isMessage);
  return (
    own.find((one) => one.role === 'line' && one.value !== '') ??
    own.find((one) => one.role === 'message' && one.value !== '') ??
    own.find((one) => one.role !== 'body') ??
    own[0] ??
    members.find(
      ({ role, isString, isSecret, isInRequest }) =>
        isString && !isInRequest && (role === 'line' || role === 'message') && !isSecret(),
    )
  );
}

/** Whether it only says where a record comes from, or has no known meaning. */
export function isSideMember({ role }: RecordMember): boolean {
  return role === undefined || role === 'source' || role === 'origin' || role === 'logger';
}

/** Whether it only holds other records. */
export function isDocument({ members, nested }: JsonRecord): boolean {
  if (members.some((one) => one.depth === 0 && !isSideMember(one))) return false;
  return nested.some((one) => (findMainMessage(one)?.role ?? 'body') !== 'body' || isDocument(one));
}

/** Whether a container's runtime has written it. A logger may have a member called `log` too. */
export function isContainerRecord({ members, text }: JsonRecord): boolean {
  if (!members.some(({ name, isString }) => name === 'log' && isString)) return false;
  return (
    /"(?:stream|source)": ?"std|"kubernetes":/.test(text) ||
    !/"(?:msg|message|level|error)":/.test(text)
  );
}
