/** The query parameter that carries the token of the test link and the test call. */
export const WEB_TEST_PARAMETER = 'site-check';
