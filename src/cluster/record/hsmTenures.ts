import { partitionPoint } from '../../log/collections/binarySearch';
import type { Hsm } from './tables/hsms';

interface Tenure {
  readonly hsm: Hsm;
  /** In the list that was given. */
  readonly index: number;
  readonly endUsecs: number;
  /** The nearest earlier tenure that ends later, or -1. Those in between need no look once this one is over. */
  outlastedBy: number;
}

/** Finds the HSMs of a time without looking at each, since an old cluster has had thousands. */
export class HsmTenures {
  /** In the order of their first events. */
  private readonly tenures: readonly Tenure[];

  constructor(hsms: readonly Hsm[], endUsecsOf: (hsm: Hsm) => number) {
    const tenures = hsms
      .map((hsm, index) => ({ hsm, index, endUsecs: endUsecsOf(hsm), outlastedBy: -1 }))
      .filter(({ hsm, endUsecs }) => hsm.firstUsecs < endUsecs)
      .sort((one, other) => one.hsm.firstUsecs - other.hsm.firstUsecs);
    this.tenures = tenures;
    for (const [at, tenure] of tenures.entries())
      tenure.outlastedBy = this.findLasting(at - 1, tenure.endUsecs);
  }

  /** The HSMs that have logged by a time and not yet ended, in the order of the list. */
  at(timeUsecs: number): readonly Hsm[] {
    const { tenures } = this;
    const begun = partitionPoint(
      tenures.length,
      (at) => (tenures[at]?.hsm.firstUsecs ?? NaN) <= timeUsecs,
    );
    const found: Tenure[] = [];
    let at = this.findLasting(begun - 1, timeUsecs);
    for (let one = tenures[at]; one !== undefined; one = tenures[at]) {
      found.push(one);
      at = this.findLasting(at - 1, timeUsecs);
    }
    return found.sort((one, other) => one.index - other.index).map(({ hsm }) => hsm);
  }

  /** The last tenure up to `from` that ends after a time, or -1. */
  private findLasting(from: number, timeUsecs: number): number {
    let at = from;
    for (
      let one = this.tenures[at];
      one !== undefined && one.endUsecs <= timeUsecs;
      one = this.tenures[at]
    )
      at = one.outlastedBy;
    return at;
  }
}
