import { ENOUGH_DAYS, testSeeds } from './days';

/**
 * Eventful days from the first 1,000 that meet the whole tally between them. A change to the app can alter what happens
 * on a day. Extra days then make up for what is missing, so an outdated list only costs time.
 */
const EVENTFUL_DAYS = [
  10, 12, 13, 24, 98, 99, 103, 151, 181, 211, 217, 219, 238, 316, 322, 336, 419, 442, 448, 519, 544, 546, 623, 624, 659,
  666, 669, 722, 730, 739, 775, 876, 907, 961, 973, 994,
];

testSeeds(EVENTFUL_DAYS, ENOUGH_DAYS);
