/** The failures of commands. They are defined in `core`, because the libraries below the commands throw them too. */
export {
  CommandError,
  EXIT,
  failureOf,
  interrupted,
  refusalOf,
  usage,
  type Exit,
  type Failure,
  type CommandRefusal,
} from "@narses/core";
