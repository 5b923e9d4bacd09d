export const loopback = { target: '127.0.0.1', packets: 2, interval: 0.2, seconds: 2, size: 56 }
