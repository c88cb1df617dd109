// Prepares a clone for F5: installs the dependencies, and writes the folder that `npm start` opens too.
import { runOrExit, setup } from './setup.mjs';

setup();
runOrExit(['scripts/compile.mjs', '--noCheck']);
runOrExit(['out/test/host/sampleFolder.js']);
