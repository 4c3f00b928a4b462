// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./venue-day.en.js";
import { ko } from "./venue-day.ko.js";

export const messages = catalogue(en, ko);
