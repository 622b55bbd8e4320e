/**
 * Lists the built-ins of Node 26 that rules may use. The guard finds the use of any other, so a later Node needs no
 * entry here. `Temporal`, `navigator` and the like are missing on purpose, because they read the clock, the zone or the
 * machine. `traps.ts` and `version-traps.ts` trap those of the known ones that are not deterministic.
 */
import crypto from "node:crypto";
import util from "node:util";

export interface KnownMembers {
  readonly owner: object;
  /** The owner's name in a finding. */
  readonly name: string;
  readonly keys: ReadonlySet<string>;
}

const { getPrototypeOf } = Object;
const OF_EVERY_CLASS = ["constructor", "length", "name", "prototype"];

const known = (owner: object, name: string, keys: string): KnownMembers => ({
  owner,
  name,
  keys: new Set([...OF_EVERY_CLASS, ...keys.split(/\s+/)]),
});

/** The members of `process` that only log. */
export const LOGGING_MEMBERS: readonly string[] = ["emitWarning", "stderr", "stdout"];

export const KNOWN_BUILT_INS: readonly KnownMembers[] = [
  known(
    globalThis,
    "globalThis",
    `AbortController AbortSignal AggregateError Array ArrayBuffer AsyncDisposableStack atob Atomics BigInt
    BigInt64Array BigUint64Array Blob Boolean BroadcastChannel btoa Buffer ByteLengthQueuingStrategy
    clearImmediate clearInterval clearTimeout CompressionStream console CountQueuingStrategy crypto Crypto
    CryptoKey CustomEvent DataView Date decodeURI decodeURIComponent DecompressionStream DisposableStack
    DOMException encodeURI encodeURIComponent Error escape eval EvalError Event EventTarget fetch File
    FinalizationRegistry Float16Array Float32Array Float64Array FormData Function global globalThis Headers
    Infinity Int16Array Int32Array Int8Array Intl isFinite isNaN Iterator JSON Map Math MessageChannel
    MessageEvent MessagePort NaN Number Object parseFloat parseInt Performance performance PerformanceEntry
    PerformanceMark PerformanceMeasure PerformanceObserver PerformanceObserverEntryList
    PerformanceResourceTiming process Promise Proxy queueMicrotask RangeError ReadableByteStreamController
    ReadableStream ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableStreamDefaultController
    ReadableStreamDefaultReader ReferenceError Reflect RegExp Request Response Set setImmediate setInterval
    setTimeout SharedArrayBuffer String structuredClone SubtleCrypto SuppressedError Symbol SyntaxError
    TextDecoder TextDecoderStream TextEncoder TextEncoderStream TransformStream
    TransformStreamDefaultController TypeError Uint16Array Uint32Array Uint8Array Uint8ClampedArray undefined
    unescape URIError URL URLSearchParams WeakMap WeakRef WeakSet WebAssembly WritableStream
    WritableStreamDefaultController WritableStreamDefaultWriter`,
  ),
  known(
    Math,
    "Math",
    `abs acos acosh asin asinh atan atan2 atanh cbrt ceil clz32 cos cosh E exp expm1 f16round floor fround
    hypot imul LN10 LN2 log log10 LOG10E log1p log2 LOG2E max min PI pow random round sign sin sinh sqrt
    SQRT1_2 SQRT2 tan tanh trunc`,
  ),
  known(JSON, "JSON", `isRawJSON parse rawJSON stringify`),
  known(
    Reflect,
    "Reflect",
    `apply construct defineProperty deleteProperty get getOwnPropertyDescriptor getPrototypeOf has
    isExtensible ownKeys preventExtensions set setPrototypeOf`,
  ),
  known(
    Intl,
    "Intl",
    `Collator DateTimeFormat DisplayNames getCanonicalLocales ListFormat Locale NumberFormat PluralRules
    RelativeTimeFormat Segmenter supportedValuesOf`,
  ),
  known(
    Atomics,
    "Atomics",
    `add and compareExchange exchange isLockFree load notify or pause store sub wait waitAsync xor`,
  ),
  known(
    Object,
    "Object",
    `assign create defineProperties defineProperty entries freeze fromEntries getOwnPropertyDescriptor
    getOwnPropertyDescriptors getOwnPropertyNames getOwnPropertySymbols getPrototypeOf groupBy hasOwn is
    isExtensible isFrozen isSealed keys preventExtensions seal setPrototypeOf values`,
  ),
  known(
    Object.prototype,
    "object",
    `__defineGetter__ __defineSetter__ __lookupGetter__ __lookupSetter__ __proto__ hasOwnProperty
    isPrototypeOf propertyIsEnumerable toLocaleString toString valueOf`,
  ),
  known(Function, "Function", ""),
  known(Function.prototype, "function", `apply arguments bind call caller toString`),
  known(Array, "Array", `from fromAsync isArray of`),
  known(
    Array.prototype,
    "array",
    `at concat copyWithin entries every fill filter find findIndex findLast findLastIndex flat flatMap forEach
    includes indexOf join keys lastIndexOf map pop push reduce reduceRight reverse shift slice some sort
    splice toLocaleString toReversed toSorted toSpliced toString unshift values with`,
  ),
  known(
    Number,
    "Number",
    `EPSILON isFinite isInteger isNaN isSafeInteger MAX_SAFE_INTEGER MAX_VALUE MIN_SAFE_INTEGER MIN_VALUE NaN
    NEGATIVE_INFINITY parseFloat parseInt POSITIVE_INFINITY`,
  ),
  known(Number.prototype, "number", `toExponential toFixed toLocaleString toPrecision toString valueOf`),
  known(BigInt, "BigInt", `asIntN asUintN`),
  known(BigInt.prototype, "bigint", `toLocaleString toString valueOf`),
  known(Boolean, "Boolean", ""),
  known(Boolean.prototype, "boolean", `toString valueOf`),
  known(String, "String", `fromCharCode fromCodePoint raw`),
  known(
    String.prototype,
    "string",
    `anchor at big blink bold charAt charCodeAt codePointAt concat endsWith fixed fontcolor fontsize includes
    indexOf isWellFormed italics lastIndexOf link localeCompare match matchAll normalize padEnd padStart
    repeat replace replaceAll search slice small split startsWith strike sub substr substring sup
    toLocaleLowerCase toLocaleUpperCase toLowerCase toString toUpperCase toWellFormed trim trimEnd trimLeft
    trimRight trimStart valueOf`,
  ),
  known(
    Symbol,
    "Symbol",
    `asyncDispose asyncIterator dispose for hasInstance isConcatSpreadable iterator keyFor match matchAll
    replace search species split toPrimitive toStringTag unscopables`,
  ),
  known(Symbol.prototype, "symbol", `description toString valueOf`),
  known(Date, "Date", `now parse UTC`),
  known(
    Date.prototype,
    "date",
    `getDate getDay getFullYear getHours getMilliseconds getMinutes getMonth getSeconds getTime
    getTimezoneOffset getUTCDate getUTCDay getUTCFullYear getUTCHours getUTCMilliseconds getUTCMinutes
    getUTCMonth getUTCSeconds getYear setDate setFullYear setHours setMilliseconds setMinutes setMonth
    setSeconds setTime setUTCDate setUTCFullYear setUTCHours setUTCMilliseconds setUTCMinutes setUTCMonth
    setUTCSeconds setYear toDateString toGMTString toISOString toJSON toLocaleDateString toLocaleString
    toLocaleTimeString toString toTimeString toUTCString valueOf`,
  ),
  known(
    RegExp,
    "RegExp",
    `$& $' $+ $1 $2 $3 $4 $5 $6 $7 $8 $9 $\` $_ escape input lastMatch lastParen leftContext rightContext`,
  ),
  known(
    RegExp.prototype,
    "regexp",
    `compile dotAll exec flags global hasIndices ignoreCase multiline source sticky test toString unicode
    unicodeSets`,
  ),
  known(Error, "Error", `captureStackTrace isError prepareStackTrace stackTraceLimit`),
  known(Error.prototype, "error", `message toString`),
  known(Map, "Map", `groupBy`),
  known(
    Map.prototype,
    "map",
    `clear delete entries forEach get getOrInsert getOrInsertComputed has keys set size values`,
  ),
  known(Set, "Set", ""),
  known(
    Set.prototype,
    "set",
    `add clear delete difference entries forEach has intersection isDisjointFrom isSubsetOf isSupersetOf keys
    size symmetricDifference union values`,
  ),
  known(WeakMap, "WeakMap", ""),
  known(WeakMap.prototype, "weakMap", `delete get getOrInsert getOrInsertComputed has set`),
  known(WeakSet, "WeakSet", ""),
  known(WeakSet.prototype, "weakSet", `add delete has`),
  known(ArrayBuffer, "ArrayBuffer", `isView`),
  known(
    ArrayBuffer.prototype,
    "arrayBuffer",
    `byteLength detached maxByteLength resizable resize slice transfer transferToFixedLength`,
  ),
  known(DataView, "DataView", ""),
  known(
    DataView.prototype,
    "dataView",
    `buffer byteLength byteOffset getBigInt64 getBigUint64 getFloat16 getFloat32 getFloat64 getInt16 getInt32
    getInt8 getUint16 getUint32 getUint8 setBigInt64 setBigUint64 setFloat16 setFloat32 setFloat64 setInt16
    setInt32 setInt8 setUint16 setUint32 setUint8`,
  ),
  known(Uint8Array, "Uint8Array", `BYTES_PER_ELEMENT fromBase64 fromHex`),
  known(Uint8Array.prototype, "bytes", `BYTES_PER_ELEMENT setFromBase64 setFromHex toBase64 toHex`),
  known(
    Buffer,
    "Buffer",
    `alloc allocUnsafe allocUnsafeSlow byteLength compare concat copyBytesFrom from isBuffer isEncoding of
    poolSize`,
  ),
  known(
    Buffer.prototype,
    "buffer",
    `asciiSlice asciiWrite base64Slice base64urlSlice base64urlWrite base64Write compare copy equals fill
    hexSlice hexWrite includes indexOf inspect lastIndexOf latin1Slice latin1Write offset parent
    readBigInt64BE readBigInt64LE readBigUInt64BE readBigUint64BE readBigUInt64LE readBigUint64LE
    readDoubleBE readDoubleLE readFloatBE readFloatLE readInt16BE readInt16LE readInt32BE readInt32LE
    readInt8 readIntBE readIntLE readUInt16BE readUint16BE readUInt16LE readUint16LE readUInt32BE
    readUint32BE readUInt32LE readUint32LE readUInt8 readUint8 readUIntBE readUintBE readUIntLE readUintLE
    slice subarray swap16 swap32 swap64 toJSON toLocaleString toString ucs2Slice ucs2Write utf8Slice
    utf8Write write writeBigInt64BE writeBigInt64LE writeBigUInt64BE writeBigUint64BE writeBigUInt64LE
    writeBigUint64LE writeDoubleBE writeDoubleLE writeFloatBE writeFloatLE writeInt16BE writeInt16LE
    writeInt32BE writeInt32LE writeInt8 writeIntBE writeIntLE writeUInt16BE writeUint16BE writeUInt16LE
    writeUint16LE writeUInt32BE writeUint32BE writeUInt32LE writeUint32LE writeUInt8 writeUint8 writeUIntBE
    writeUintBE writeUIntLE writeUintLE`,
  ),
  known(Promise, "Promise", `all allSettled any race reject resolve try withResolvers`),
  known(Promise.prototype, "promise", `catch finally then`),
  known(TextEncoder, "TextEncoder", ""),
  known(TextEncoder.prototype, "textEncoder", `encode encodeInto encoding`),
  known(TextDecoder, "TextDecoder", ""),
  known(TextDecoder.prototype, "textDecoder", `decode encoding fatal ignoreBOM`),
  known(URLSearchParams, "URLSearchParams", ""),
  known(
    URLSearchParams.prototype,
    "searchParams",
    `append delete entries forEach get getAll has keys set size sort toString values`,
  ),
  known(getPrototypeOf(Uint8Array), "TypedArray", `from of`),
  known(
    getPrototypeOf(Uint8Array.prototype),
    "typedArray",
    `at buffer byteLength byteOffset copyWithin entries every fill filter find findIndex findLast
    findLastIndex forEach includes indexOf join keys lastIndexOf map reduce reduceRight reverse set slice
    some sort subarray toLocaleString toReversed toSorted toString values with`,
  ),
  known(
    getPrototypeOf(getPrototypeOf([].values())),
    "iterator",
    `drop every filter find flatMap forEach map reduce some take toArray`,
  ),
  known(Iterator, "Iterator", "concat from"),
  known(getPrototypeOf(performance), "performance", "now timeOrigin"),
  known(
    crypto,
    "crypto",
    `Cipheriv constants createCipheriv createDecipheriv createECDH createHash createHmac createPrivateKey
    createPublicKey createSecretKey createSign createVerify Decipheriv diffieHellman ECDH Hash hash hkdfSync
    Hmac KeyObject pbkdf2Sync privateDecrypt publicDecrypt scryptSync Sign sign timingSafeEqual Verify verify
    X509Certificate`,
  ),
  known(
    util,
    "util",
    `callbackify debug debuglog deprecate format formatWithOptions inherits inspect isDeepStrictEqual
    promisify TextDecoder TextEncoder toUSVString types`,
  ),
];
