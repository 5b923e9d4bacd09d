/**
 * Matches the message that keepalived has added a virtual server or a real server that the IPVS table contained already.
 * keepalived then uses that entry without changing it. The group is the virtual server; older versions do not log it.
 */
export const entryExists =
  /^IPVS(?: cmd IP_VS_SO_SET_ADD(?:DEST)?\(\d+\) error| \(cmd \d+, errno \d+\))? ?: (?:Service|Destination) already exists(?:\(\d+\))?(?: \((.{1,120}?)(?: -> .{0,80}?)?\))?$/
