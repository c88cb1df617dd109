import { hasHsmId } from '../../log/syntax/hsmId';
import { type Batch, EventBatch } from './eventBatch';
import { type FileNames, findFileNames, HsmGuesses } from './hsmGuesses';

interface BatchedFile {
  readonly name: string;
  readonly isSingleUse: boolean;
  batches(maxKept?: number): AsyncIterable<Batch> | Iterable<Batch>;
}

/** A pipe cannot be read ahead, so its ids are tested on this many batches as they arrive. */
const maxPipedBatches = 64;

/**
 * Names events by the HSM ids in their records and paths, unless the events contradict them. Once an
 * event depends on such a guess, all files are read ahead to test it.
 * @param given the stream name to use if neither the content nor the file name gives one
 */
export function withGuessedHsms<File extends BatchedFile>(
  files: readonly File[],
  given: string | undefined,
): readonly File[] {
  const named = files.map((file) => [file, findFileNames(file.name, given)] as const);
  let tested: Promise<HsmGuesses> | undefined;
  async function* read(file: File, names: FileNames, maxKept?: number): AsyncIterable<Batch> {
    let piped = 0;
    for await (const batch of file.batches(maxKept)) {
      if (batch.client !== undefined || !dependsOnGuess(batch, names)) {
        yield batch;
        continue;
      }
      const guesses = await (tested ??= testGuesses(named));
      if (file.isSingleUse && piped++ < maxPipedBatches) {
        guesses.add(names, batch.part);
        guesses.test();
      }
      const stream = guesses.defaultName(names);
      yield new EventBatch(guesses.correct(names, batch.part), { ...batch.context, stream });
    }
  }
  return named.map(([file, names]) => ({ ...file, batches: read.bind(undefined, file, names) }));
}

function dependsOnGuess(
  { part, isNamed, length }: EventBatch,
  { known, inPath = known }: FileNames,
): boolean {
  // Only an id can outrank a word in a prefix.
  const isDoubted = [...(part.guesses ?? [])].some((guess) => hasHsmId(`${guess} ${inPath}`));
  return isDoubted || (inPath !== known && (!isNamed || length === 0));
}

async function testGuesses(
  files: readonly (readonly [BatchedFile, FileNames])[],
): Promise<HsmGuesses> {
  const guesses = new HsmGuesses();
  for (const [file, names] of files) {
    if (file.isSingleUse) continue;
    try {
      for await (const batch of file.batches()) {
        if (batch.client !== undefined) break;
        guesses.add(names, batch.part);
      }
    } catch {
      // The file's own reading reports the error.
    }
  }
  guesses.test();
  return guesses;
}
