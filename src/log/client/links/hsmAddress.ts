/** An HSM as `DescribeClusters` lists it. */
export interface ListedHsm {
  readonly id: string;
  readonly address: string | undefined;
  readonly addressV6?: string | undefined;
}

/** The HSM currently at an address. Deleted and replaced HSMs are not listed. */
export function findHsmByAddress(
  address: string,
  hsms: readonly ListedHsm[],
): ListedHsm | undefined {
  const wanted = canonical(address);
  return hsms.find((hsm) =>
    [hsm.address, hsm.addressV6].some((own) => own !== undefined && canonical(own) === wanted),
  );
}

/** An IPv6 address has many spellings. */
function canonical(address: string): string {
  const url = `https://[${address.replace(/^\[|\]$/g, '')}]`;
  return URL.canParse(url) ? new URL(url).hostname : address;
}
