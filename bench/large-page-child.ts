import { readFileSync } from 'node:fs';
import '../src/approvals/calls';
import '../src/approvals/process/upkeep';
import { fingerprintOf } from '../src/site/subjects/content/fingerprint';
import { pageContent } from '../src/site/subjects/content/page-content';

/** Runs in a process of its own, with the approvals' code loaded: reads two versions of a page, as the macro can. */
const [, , file = ''] = process.argv;
const read = async () => pageContent(JSON.parse(await new Response(readFileSync(file)).text()));

for (const content of [await read(), await read()]) {
  if (content.isTooLarge) throw new Error('the page is over the limit');
  fingerprintOf(content, { parts: ['body'], ignoreWhitespace: true });
}
process.stdout.write(String(process.resourceUsage().maxRSS / 1_024));
