import type { AwsConnection } from '../model/connection';

/** An entry in the region picker. Unlisted regions can be typed. */
export interface AwsRegion {
  readonly name: string;
  readonly location: string;
}

/** Source: AWS Regions and Availability Zones User Guide; the SDK's own table of partitions. */
export const regions: readonly AwsRegion[] = [
  { name: 'us-east-1', location: 'N. Virginia' },
  { name: 'us-east-2', location: 'Ohio' },
  { name: 'us-west-1', location: 'N. California' },
  { name: 'us-west-2', location: 'Oregon' },
  { name: 'af-south-1', location: 'Cape Town' },
  { name: 'ap-east-1', location: 'Hong Kong' },
  { name: 'ap-east-2', location: 'Taipei' },
  { name: 'ap-northeast-1', location: 'Tokyo' },
  { name: 'ap-northeast-2', location: 'Seoul' },
  { name: 'ap-northeast-3', location: 'Osaka' },
  { name: 'ap-south-1', location: 'Mumbai' },
  { name: 'ap-south-2', location: 'Hyderabad' },
  { name: 'ap-southeast-1', location: 'Singapore' },
  { name: 'ap-southeast-2', location: 'Sydney' },
  { name: 'ap-southeast-3', location: 'Jakarta' },
  { name: 'ap-southeast-4', location: 'Melbourne' },
  { name: 'ap-southeast-5', location: 'Malaysia' },
  { name: 'ap-southeast-6', location: 'New Zealand' },
  { name: 'ap-southeast-7', location: 'Thailand' },
  { name: 'ca-central-1', location: 'Montréal' },
  { name: 'ca-west-1', location: 'Calgary' },
  { name: 'eu-central-1', location: 'Frankfurt' },
  { name: 'eu-central-2', location: 'Zürich' },
  { name: 'eu-north-1', location: 'Stockholm' },
  { name: 'eu-south-1', location: 'Milan' },
  { name: 'eu-south-2', location: 'Spain' },
  { name: 'eu-west-1', location: 'Ireland' },
  { name: 'eu-west-2', location: 'London' },
  { name: 'eu-west-3', location: 'Paris' },
  { name: 'il-central-1', location: 'Tel Aviv' },
  { name: 'me-central-1', location: 'UAE' },
  { name: 'me-south-1', location: 'Bahrain' },
  { name: 'mx-central-1', location: 'Mexico' },
  { name: 'sa-east-1', location: 'São Paulo' },
  { name: 'us-gov-east-1', location: 'GovCloud, US-East' },
  { name: 'us-gov-west-1', location: 'GovCloud, US-West' },
  { name: 'cn-north-1', location: 'Beijing' },
  { name: 'cn-northwest-1', location: 'Ningxia' },
  { name: 'eusc-de-east-1', location: 'European Sovereign Cloud, Brandenburg' },
];

/**
 * The regions of a connection's partition, outside of which its credentials are not valid. Empty if
 * there is no other, or if the connection has its own endpoint, which serves one region.
 */
export function regionsToSearch({ region, endpoint }: AwsConnection): readonly string[] {
  const others = regions
    .map(({ name }) => name)
    .filter((name) => name !== region && partitionPrefix(name) === partitionPrefix(region));
  return endpoint === undefined && others.length > 0 ? [region, ...others] : [];
}

/** Undefined for the commercial partition. */
function partitionPrefix(region: string): string | undefined {
  return /^(us-gov|cn|eusc|[a-z]+-iso[a-z]?)-/.exec(region)?.[1];
}

export function isKnownRegion(name: string): boolean {
  return regions.some((region) => region.name === name);
}
