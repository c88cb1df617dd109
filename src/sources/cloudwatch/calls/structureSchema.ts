import type { StaticListSchema, StaticOperationSchema, StaticStructureSchema } from '@smithy/types';

/* Builders for the SDK's static schemas: [type code, namespace, name, traits, ...contents]. */
export const text = 0;
export const timestamp = 4;
export const texts = 64 | text;

export function structure(
  namespace: string,
  name: string,
  members: Readonly<Record<string, unknown>>,
): StaticStructureSchema {
  const shape = [3, namespace, name, 0, Object.keys(members), Object.values(members)];
  return shape as unknown as StaticStructureSchema;
}

export function list(
  namespace: string,
  name: string,
  item: StaticStructureSchema,
): StaticListSchema {
  return [1, namespace, name, 0, () => item];
}

export function operation(
  namespace: string,
  name: string,
  request: StaticStructureSchema,
  answer: StaticStructureSchema,
): StaticOperationSchema {
  return [9, namespace, name, 0, () => request, () => answer];
}
