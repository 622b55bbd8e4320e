/** What every generated `.gitignore` keeps out of commits. The patterns must not match a folder of source code. */
export const PRIVATE_FILES = `# Keys, tokens and passphrases
*.key
*key.pem
*.token
*.tokens
token
tokens
!token/
!tokens/
pass.txt
*.passphrase
.env

# The stores of replicas, gateways and mirrors, in a directory of any name
**/replica-*/data/
replica.voted
registrations.json
*.ldb
*.log
MANIFEST-[0-9]*
CURRENT
LOCK
LOG
LOG.old
!CURRENT/
!LOCK/
!LOG/

# Snapshots, archives, receipts and databases
*.snapshot
*.blocks
*.part
*.receipt
*.receipts
*.db
*.db-*
*.sqlite
*.sqlite-*
*.sqlite3
*.sqlite3-*
`;
