import type { MetadataBearer, MiddlewareStack } from '@smithy/types';

/**
 * Rejects responses with no members. AWS includes its lists even when they are empty, and a blank
 * response from a proxy or captive portal would look like an account without logs.
 */
export function rejectEmptyResponses<Input extends object, Output extends MetadataBearer>(
  stack: MiddlewareStack<Input, Output>,
): void {
  stack.add(
    (next) => async (args) => {
      const result = await next(args);
      const { $metadata, ...content } = result.output;
      if (Object.values(content).some((member) => member !== undefined)) return result;
      throw Object.assign(new SyntaxError('The answer is empty.'), { $metadata });
    },
    { step: 'initialize', priority: 'high', name: 'emptyAnswersRefused' },
  );
}
