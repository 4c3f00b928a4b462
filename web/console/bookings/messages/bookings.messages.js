// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./bookings.en.js";
import { ko } from "./bookings.ko.js";

export const messages = catalogue(en, ko);
