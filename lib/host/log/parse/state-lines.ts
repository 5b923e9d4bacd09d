/**
 * Matches the lines that begin or end a role or a lasting fault. Only these are read from the old part of a long log, so
 * each beginning needs all its endings here. journalctl gets the same pattern.
 */
export const stateLine = new RegExp(
  [
    String.raw`Starting Keepalived|daemon is already running|Reloading \.\.\.|Stopping|Stopped Keepalived`,
    'child process|exited with permanent error|Main process exited|Failed with result',
    '[Ee]ntering (MASTER|BACKUP|FAULT)|Now in FAULT|Syncing |Master received advert|Received (advert with )?higher|Changing effective priority',
    String.raw`VRRP_Script\(|tracked (file|process)|Tracked BFD|Received BFD event|Netlink reports|Kernel is reporting|without any peers|Interface \S+ deleted`,
    'not executable|cannot be accessed|annot find script|failure for script|access script|Unsafe permissions',
    'could not find script|uid/gid for script|Invalid user/group|[Ss]cript (user|group) |Disabling (track|misc) script',
    String.raw`Line \d+\)|\.conf:\d+\)|There are \d+ missing|Config files missing|No config files|configuration file|not a regular`,
    'is not used|failed validation|Cannot change |Non-existent interface|auth_hmac',
    'not present in advert|VIPs but received|master changed from|address owner|Restoring our priority',
  ].join('|'),
)
