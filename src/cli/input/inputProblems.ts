import { basename, dirname } from 'node:path';
import { InputNotes } from '../../answers/input/inputNotes';
import { type Note, type NoteCode, noteKinds, noteText } from '../../answers/input/note';
import { sampleLogFolder } from '../../sources/sample/sampleFiles';
import { exitCodes } from '../command';
import type { Io } from '../io';

/** Prints the notes on a command's input as they come up, and derives its exit code. */
export class InputProblems extends InputNotes {
  private highest: number = exitCodes.done;

  constructor(private readonly io: Io) {
    super(io, (note) => {
      if (noteKinds[note.code].effect === 'failure') io.markIncomplete?.();
      print(note, io);
    });
  }

  override end(saysBetween: boolean, hasOthers = false): void {
    super.end(saysBetween, hasOthers);
    if (this.events === 0 && this.exitCode !== exitCodes.done) this.io.markNothingRead?.();
  }

  /** Prints a remark on a file, which has no effect on the exit code. */
  say(file: string, sentence: string): void {
    print({ file, sentence }, this.io);
  }

  raise(code: number): void {
    this.highest = Math.max(this.highest, code);
  }

  get exitCode(): number {
    return this.exitCodeOf(() => true);
  }

  /** The exit code if only some of the notes count. */
  exitCodeOf(counts: (effect: (typeof noteKinds)[NoteCode]['effect']) => boolean): number {
    const kinds = this.all
      .map(({ code }) => noteKinds[code])
      .filter(({ effect }) => counts(effect));
    return kinds.reduce((most, { exitCode }) => Math.max(most, exitCode), this.highest);
  }
}

function print(note: Omit<Note, 'code'>, io: Pick<Io, 'complain'>): void {
  // The user did not type the sample's path, so show only the file name.
  const isSample = note.file !== undefined && dirname(note.file) === sampleLogFolder;
  const file = isSample ? basename(note.file) : note.file;
  io.complain(`cloudhsm-logs: ${noteText({ ...note, file })}\n`);
}
