#!/usr/bin/env node
import { BUILD_PAGES, buildPages } from './build-pages';

const REQUIRED_NODE = 26;

const HELP = `Usage: baton

Runs Baton on this machine, with stand-ins for Jira, Confluence, Slack and a mailbox. Stop it with Ctrl+C.

Environment variables:
  PORT         port on 127.0.0.1 (default: 8787)
  SANDBOX_DB   file that keeps the data (default: .sandbox/baton.sqlite in the current folder);
               ":memory:" keeps nothing, and begins without the company's past
  SANDBOX_LOG  "on" prints the app's log, one JSON object per line`;

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}

async function run([argument]: readonly string[]): Promise<void> {
  if (argument === '--help' || argument === '-h') return console.log(HELP);
  if (argument !== undefined && argument !== BUILD_PAGES) fail(`Unknown argument: ${argument}\n\n${HELP}`);
  if (Number.parseInt(process.versions.node, 10) < REQUIRED_NODE)
    fail(`Baton needs Node ${REQUIRED_NODE} or newer; this is ${process.version}. Install it and try again.`);
  void buildPages();
  await import('./main');
}

await run(process.argv.slice(2));
