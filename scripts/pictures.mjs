// npm run pictures: takes every picture of the README, the manual and the walkthrough.
//   npm run pictures -- hover tree   only those whose path holds one of these words
import { runOrExit, setup } from './setup.mjs';

setup();
runOrExit(['scripts/build.mjs', '--development', '--cached']);
runOrExit(['scripts/compile.mjs', '--noCheck']);
runOrExit(['out/test/pictures/takePictures.js', ...process.argv.slice(2)]);
