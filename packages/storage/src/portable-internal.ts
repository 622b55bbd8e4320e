/** What other packages of Narses need from this one without LevelDB. No release promises these names. */
export { keyThatDiffers } from "./split/difference.ts";
export { bucketOfId, compareIds, type PageId } from "./split/names.ts";
export { idOf, PageOrder, pagesOf, placeOfId, readPage } from "./split/page-order.ts";
export { referencesIn } from "./split/references.ts";
export { replacingValue } from "./split/replace-value.ts";
export { SuperblockFile } from "./superblock-file.ts";
