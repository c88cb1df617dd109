export { bufferUntilRecognised, ClientLineSplitter } from '../../answers/input/clientLineSplitter';
