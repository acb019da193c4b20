/** Runs every five minutes on every site and mostly finds nothing, so this entry loads only the searches. */
export { runSweep } from './forge/sweep';
