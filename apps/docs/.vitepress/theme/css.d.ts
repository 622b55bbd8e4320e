/** Lets the compiler accept the import of a style sheet, which Vite bundles. */
declare module "*.css";
