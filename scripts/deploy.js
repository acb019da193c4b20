/** Builds the pages, and then runs `forge deploy` with this script's arguments, so that no one uploads old pages. */
import { spawnSync } from 'node:child_process';

const MISSING_CLI = `The Forge CLI isn't installed. Install it, log in, and try again:

  npm install -g @forge/cli@latest
  forge login`;

const MISSING_DASHES = `npm kept an option for itself. Put two dashes before the options for the Forge CLI:

  npm run deploy -- -e production`;

const options = process.argv.slice(2);
if (wasOptionKeptByNpm()) fail(MISSING_DASHES);
if (spawnSync('forge', ['--version']).error?.code === 'ENOENT') fail(MISSING_CLI);
run('npm', ['run', 'build']);
run('forge', ['deploy', ...options]);

/** Without its option for the environment, the CLI would deploy to the default one. */
function wasOptionKeptByNpm() {
  const isValueAlone = options.length > 0 && !options[0].startsWith('-');
  return isValueAlone || process.env.npm_config_environment !== undefined;
}

/** Ends this script with the command's status if that fails. */
function run(command, args) {
  const { status, error } = spawnSync(command, args, { stdio: 'inherit' });
  if (error) fail(`${command} didn't start: ${error.message}`);
  if (status !== 0) process.exit(status ?? 1);
}

function fail(message) {
  console.error(message);
  process.exit(1);
}
