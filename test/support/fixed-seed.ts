import * as fc from 'fast-check';

/** Property tests generate the same cases on every run. Use `PROPERTY_SEED=42 npx vitest` to get different ones. */
fc.configureGlobal({ seed: Number(process.env.PROPERTY_SEED ?? 1) });
