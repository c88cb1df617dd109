import { unescape } from 'node:querystring';
import { defaultLogGroupPrefix } from '../../sources/model/connection';

/** What an address of the AWS console names. */
interface ConsolePlace {
  readonly region: string | undefined;
  readonly logGroup: string | undefined;
  readonly stream: string | undefined;
}

/** Reads an address of CloudWatch's or CloudHSM's console. Undefined for any other text. */
export function parseConsoleAddress(link: string): ConsolePlace | undefined {
  const host =
    /^(?:https?:\/\/)?(?:[\w-]+\.)*console\.(?:aws\.amazon\.com|amazonaws[\w.-]+)\/cloud(?:watch|hsm)/;
  if (!host.test(link)) return undefined;
  // The parameters of a page follow its path, after an escaped question mark.
  const [page = ''] = link.split(/(?<!\$25)\$3F/);
  const [, group, stream] =
    /log-group\/([^/?]+)(?:\/log-events\/([^?]+))?/.exec(page) ??
    /group=([^;]+)(?:;stream=([^;]+))?/.exec(page) ??
    [];
  const cluster = /cluster-[a-z\d]{11,16}/.exec(link)?.[0];
  const isWhole =
    group !== undefined && (cluster === undefined || unescapeFromConsole(group).includes('/'));
  return {
    region: (/[?&]region=([\w-]+)/.exec(page) ?? /([a-z-]+-\d)\.console/.exec(page))?.[1],
    // A shell takes each `$2` for a variable, unless the address is in single quotes.
    logGroup: isWhole ? unescapeFromConsole(group) : cluster && defaultLogGroupPrefix + cluster,
    stream: stream && unescapeFromConsole(stream),
  };
}

function unescapeFromConsole(name: string): string {
  return unescape(unescape(name.replaceAll('$', '%')));
}
