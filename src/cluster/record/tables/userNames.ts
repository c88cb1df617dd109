import { getOrAdd } from '../../../log/collections/maps';
import { userKey } from '../../../log/table/sender';
import type { Vocabulary } from '../../../log/scan/vocabulary';
import { isMasked } from '../../../log/text/masking';

/** How the record spells a user's name. */
export interface Spelling {
  name: string;
  /** Whether it comes from a successful command. A refused name is printed as it was typed. */
  isAccepted: boolean;
  readonly isMasked: boolean;
}

/** User names are not case sensitive. Each user is spelled as in their first successful command. */
export class UserNames {
  /** By `userKey`. */
  private readonly spellings = new Map<string, Spelling>();
  private readonly caches = new WeakMap<Vocabulary, (Spelling | undefined)[]>();
  /** Counts changes of spelling. Each also applies to earlier events. */
  respelled = 0;

  constructor(private readonly onRespelled: (before: string, name: string) => void) {}

  spellingOf(printed: string): Spelling {
    const key = userKey(printed);
    return getOrAdd(this.spellings, key, () => ({
      name: printed,
      isAccepted: false,
      isMasked: isMasked(printed),
    }));
  }

  /** Where readers keep the results of `spellingOf`, by the number of the name. */
  cacheOf(vocabulary: Vocabulary): (Spelling | undefined)[] {
    return getOrAdd(this.caches, vocabulary, () => []);
  }

  /** Records a user's first successful command. */
  accept(spelling: Spelling, printed: string): void {
    spelling.isAccepted = true;
    if (spelling.name === printed) return;
    this.onRespelled(spelling.name, printed);
    spelling.name = printed;
    this.respelled++;
  }

  /** Every name, in the order of its first event. */
  list(): readonly string[] {
    return Array.from(this.spellings.values(), ({ name }) => name);
  }

  /** The spelling of a name in any case. An unknown name is returned as it is. */
  canonical(name: string): string {
    return this.spellings.get(userKey(name))?.name ?? name;
  }
}
