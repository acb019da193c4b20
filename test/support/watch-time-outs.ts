import { afterAll, afterEach, expect } from 'vitest';
import { takeTimeOuts } from './time-outs';

// Forge repeats most functions that it ends, so a test could pass without noticing.
const expectNoTimeOuts = () => expect(takeTimeOuts(), 'functions that Forge ended at their time limit').toEqual([]);

afterEach(expectNoTimeOuts);
afterAll(expectNoTimeOuts);
