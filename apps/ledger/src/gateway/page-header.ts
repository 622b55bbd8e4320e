/**
 * The header that the explorer sends with each request. A browser lets a page add it only to requests for the page's own
 * origin, because the gateway approves no CORS preflight. It therefore identifies the explorer even behind a proxy that
 * rewrites `Host`.
 */
export const PAGE_HEADER = "x-narses-page";
