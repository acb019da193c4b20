import { build } from 'vite';

// The pages bundle React's production runtime, which can't run JSX that was compiled for development.
process.env.NODE_ENV = 'production';

const named = process.argv.slice(2);
const roots = named.length > 0 ? named : ['static/app', 'sandbox/ui', 'sandbox'];

// In one process and side by side, the builds take much less time than one after the other.
await Promise.all(roots.map((root) => build({ root, logLevel: 'warn' })));
