/** Keeps one admin endpoint open for the whole life of a replica's process, across its phases and its epochs. */
import type { Logger } from "@narses/core";
import { adminOf, type HomeFiles } from "../home/home.ts";
import { startAdmin, type Admin } from "./admin.ts";
import type { Address } from "@narses/gateway";
import { checkProtection, type AdminProtection } from "./protection.ts";
import type { IdlePhase, Observed } from "./routes.ts";

interface AdminOptions {
  readonly admin?: string;
  readonly adminTls?: AdminProtection["tls"];
  readonly adminTokenFile?: string;
}

export class ProcessAdmin {
  /** What the endpoint reports. */
  replica: Observed | IdlePhase = "starting";
  readonly #address: Address | undefined;
  readonly #protection: AdminProtection;
  readonly #logger: Logger;
  #admin: Admin | undefined;

  /** The options override the home's settings. @throws NarsesError CONFIG_INVALID for a wrong address or file. */
  constructor(home: Pick<HomeFiles, "admin" | "adminTls" | "adminTokenFile">, options: AdminOptions, logger: Logger) {
    this.#address = options.admin === undefined ? home.admin : adminOf(options.admin, "admin");
    this.#protection = {
      tls: options.adminTls ?? home.adminTls,
      tokenFile: options.adminTokenFile ?? home.adminTokenFile,
    };
    this.#logger = logger;
    checkProtection(this.#protection);
    if (this.#address === undefined && (this.#protection.tls ?? this.#protection.tokenFile) !== undefined)
      logger.warn({ field: "admin" }, "the admin endpoint is off, so its TLS and tokens are unused; pass --listen");
  }

  get url(): string | undefined {
    return this.#admin?.url;
  }

  /**
   * Opens the endpoint unless it is open or off. Call it once the data directory is locked, so that a second process on
   * the same home reports the lock and not the port.
   */
  async open(): Promise<void> {
    if (this.#address === undefined) return;
    this.#admin ??= await startAdmin(this.#address, {
      ...this.#protection,
      logger: this.#logger,
      replica: () => this.replica,
    });
  }

  async close(): Promise<void> {
    await this.#admin?.close();
  }
}
