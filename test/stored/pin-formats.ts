import { writeFileSync } from 'node:fs';
import { forgottenRaise, PIN_FILE, readFormats, readPins } from './formats';

/** Rewrites `formats.jsonl` from the source, unless a format has grown without a higher `v`. */

const formats = readFormats();
const pins = readPins();
const forgotten = formats.flatMap((format) => forgottenRaise(pins, format) ?? []);
if (forgotten.length > 0) throw new Error(forgotten.join('\n'));
writeFileSync(PIN_FILE, formats.map((format) => `${JSON.stringify(format)}\n`).join(''));
