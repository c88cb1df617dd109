import type { AwsConnection, SetEndpoint } from '../../connections/connection';
import { HumanError } from '../../humanError';
import { serviceTitles } from './awsServices';
import type { Environment } from '../login/profiles';
import { serviceConnection } from './serviceConnection';

/** Lists the endpoints set by the environment or the profile, each with its services. */
export async function setEndpoints(
  connection: AwsConnection,
  environment: Environment = process.env,
): Promise<readonly SetEndpoint[]> {
  const found = new Map<string, SetEndpoint & { readonly services: string[] }>();
  for (const [service, title] of serviceTitles) {
    try {
      const { endpoint, endpointSetBy } = await serviceConnection(connection, service, environment);
      if (endpoint === undefined || endpointSetBy === undefined) continue;
      const key = JSON.stringify([endpoint, endpointSetBy]);
      const one = found.get(key) ?? { url: endpoint, setBy: endpointSetBy, services: [] };
      one.services.push(title);
      found.set(key, one);
    } catch (error) {
      // An invalid endpoint is reported when the service is called.
      if (!(error instanceof HumanError)) throw error;
    }
  }
  return [...found.values()];
}
